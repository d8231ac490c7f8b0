import{d as a,e as b}from"./chunk-WURD2PAV.js";import"./chunk-EW5ALGVL.js";export{a as answer,b as answerWithSecret};
