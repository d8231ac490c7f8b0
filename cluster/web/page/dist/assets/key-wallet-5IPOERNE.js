import{d as a,e as b}from"./chunk-WZ7RLXP2.js";import"./chunk-6QI4RJLL.js";import"./chunk-5TSUAID4.js";import"./chunk-ZPCDXLJK.js";export{a as answer,b as answerWithSecret};
