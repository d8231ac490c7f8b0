import{d as a,e as b}from"./chunk-QQBQQGHC.js";import"./chunk-BE23VP62.js";import"./chunk-L5WODPR3.js";export{a as answer,b as answerWithSecret};
