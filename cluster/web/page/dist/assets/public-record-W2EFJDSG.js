import{a,b,c}from"./chunk-Y2LWU2EF.js";import"./chunk-PWWRFGHP.js";import"./chunk-UXIP7TY4.js";import"./chunk-QR4VDYGK.js";export{c as GiftList,b as QuestionHistory,a as editView};
