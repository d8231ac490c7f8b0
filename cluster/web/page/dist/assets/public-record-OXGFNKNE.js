import{a,b,c}from"./chunk-35DVVKQ6.js";import"./chunk-BDZ2MIJM.js";import"./chunk-V7LE6ZEI.js";import"./chunk-QR4VDYGK.js";export{c as GiftList,b as QuestionHistory,a as editView};
