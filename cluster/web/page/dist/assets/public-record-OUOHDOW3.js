import{a,b,c}from"./chunk-LLTJXHUH.js";import"./chunk-VOA7DZYK.js";import"./chunk-3F7Z6WTU.js";import"./chunk-XUZFRRU7.js";export{c as GiftList,b as QuestionHistory,a as editView};
