import{d as a,e as b}from"./chunk-CNEJ2LJP.js";import"./chunk-CSFSW4QH.js";import"./chunk-YHQLOSKB.js";export{a as answer,b as answerWithSecret};
