import{b as a,c as b}from"./chunk-DG3Y435R.js";import"./chunk-XFCE2H46.js";export{a as answer,b as answerWithSecret};
