import{d as a,e as b}from"./chunk-HRSN2E5A.js";import"./chunk-TM5DYUKZ.js";import"./chunk-LAGSOJ2G.js";export{a as answer,b as answerWithSecret};
