import{a,b,c}from"./chunk-CJPIC7JY.js";import"./chunk-QX4CSNK2.js";import"./chunk-ETPKJ6YW.js";import"./chunk-T3U6CBFE.js";export{c as GiftList,b as QuestionHistory,a as editView};
