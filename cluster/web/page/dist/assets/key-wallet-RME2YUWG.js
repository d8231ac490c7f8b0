import{d as a,e as b}from"./chunk-RJLXAUWF.js";import"./chunk-O6QIK65Y.js";import"./chunk-A6E2MVYL.js";export{a as answer,b as answerWithSecret};
