import{d as a,e as b}from"./chunk-REUI7CUC.js";import"./chunk-DC3LDQAS.js";import"./chunk-LAGSOJ2G.js";export{a as answer,b as answerWithSecret};
