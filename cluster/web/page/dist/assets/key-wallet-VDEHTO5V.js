import{d as a,e as b}from"./chunk-MM5ACMKW.js";import"./chunk-IGIMD7AB.js";import"./chunk-L5WODPR3.js";export{a as answer,b as answerWithSecret};
