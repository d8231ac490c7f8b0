import{d as a,e as b}from"./chunk-DKTB33HP.js";import"./chunk-IVD5BUGN.js";import"./chunk-6WH3VNN7.js";import"./chunk-QR4VDYGK.js";export{a as answer,b as answerWithSecret};
