import{b as a,c as b}from"./chunk-FZTZRV7F.js";import"./chunk-5CDOOGB2.js";export{a as answer,b as answerWithSecret};
