import{d as a,e as b}from"./chunk-DJAVFXOG.js";import"./chunk-FYVAVWCG.js";import"./chunk-L5WODPR3.js";export{a as answer,b as answerWithSecret};
