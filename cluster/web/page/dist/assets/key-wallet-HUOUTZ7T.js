import{d as a,e as b}from"./chunk-PBPY3AB4.js";import"./chunk-HKSJXYPD.js";export{a as answer,b as answerWithSecret};
