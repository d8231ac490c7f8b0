import{d as a,e as b}from"./chunk-UCJCTLKQ.js";import"./chunk-AXPPZ3O2.js";export{a as answer,b as answerWithSecret};
