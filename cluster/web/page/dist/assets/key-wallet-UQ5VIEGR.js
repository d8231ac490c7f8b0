import{d as a,e as b}from"./chunk-FJIXVMG7.js";import"./chunk-SFGS3SHI.js";import"./chunk-L5WODPR3.js";export{a as answer,b as answerWithSecret};
