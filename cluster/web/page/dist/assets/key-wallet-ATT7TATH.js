import{d as a,e as b}from"./chunk-BB5EMAZ2.js";import"./chunk-SKM5VICX.js";import"./chunk-DCOJFSUZ.js";import"./chunk-CWLRGC5B.js";export{a as answer,b as answerWithSecret};
