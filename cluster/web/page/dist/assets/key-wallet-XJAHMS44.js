import{d as a,e as b}from"./chunk-JY7QN3XS.js";import"./chunk-3LNQOOEA.js";export{a as answer,b as answerWithSecret};
