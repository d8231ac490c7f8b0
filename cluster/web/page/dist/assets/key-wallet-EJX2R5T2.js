import{d as a,e as b}from"./chunk-IR4NTGMI.js";import"./chunk-IVD5BUGN.js";import"./chunk-SWLZOS3K.js";import"./chunk-6B5VW6FX.js";export{a as answer,b as answerWithSecret};
