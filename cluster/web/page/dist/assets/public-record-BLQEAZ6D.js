import{b as a,c as b,d as c}from"./chunk-C3DDNUWY.js";import"./chunk-RETY2GSR.js";import"./chunk-7TXQGNMD.js";export{c as GiftList,b as QuestionHistory,a as editView};
