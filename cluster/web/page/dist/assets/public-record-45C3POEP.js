import{a,b,c}from"./chunk-WRVCSAKK.js";import"./chunk-NGHHJYLD.js";import"./chunk-HGVYHV7Q.js";import"./chunk-QR4VDYGK.js";export{c as GiftList,b as QuestionHistory,a as editView};
