import{d as a,e as b}from"./chunk-WPVMEBOX.js";import"./chunk-6QI4RJLL.js";import"./chunk-RETY2GSR.js";import"./chunk-7TXQGNMD.js";export{a as answer,b as answerWithSecret};
