import{d as a,e as b}from"./chunk-R6M4SMDG.js";import"./chunk-6QI4RJLL.js";import"./chunk-RMJZZPJO.js";import"./chunk-TFBKVSUY.js";export{a as answer,b as answerWithSecret};
