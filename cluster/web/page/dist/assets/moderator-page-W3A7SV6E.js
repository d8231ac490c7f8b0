import{c as Le}from"./chunk-4AYKKR4X.js";import"./chunk-PNVUQISU.js";import"./chunk-5NJOOV2G.js";import"./chunk-A5Y4MPYE.js";import{a as Pe}from"./chunk-K44PDSUH.js";import{a as Me}from"./chunk-UJIFCOZA.js";import{$a as je,Aa as Ie,B as Ce,Ca as re,Da as we,F as Ne,Fb as De,Ib as H,J as Oe,Kb as Ue,M as ie,V as se,a,d as S,da as P,e as E,f as g,g as Se,ga as F,l as Ee,la as ne,ma as ge,n as T,p as Te,pa as U,r as ee,s as x,v as te,w as xe,y as I,ya as Ae,za as ve}from"./chunk-NUP6ZRTA.js";import{a as h,b as i,c as u,d as _,e as d,f as Re,m as _e,n as be}from"./chunk-6B5VW6FX.js";var ht=1e3,mt=["request_failed","idempotency_key_reused","field_invalid","question_cancelled","changed_meanwhile","not_found"],pt={ask:"sent the new question",edit:"asked to edit",close:"asked to close betting on",resolve:"asked to resolve",correct:"asked to correct the result of",cancel:"asked to cancel",ban:"banned",unban:"ended the ban of",give:"gave play money to",take_back:"asked to take a gift back from",suspend:"asked to stop the result of",forget:"deleted",appoint:"appointed",dismiss:"dismissed",recover:"made a recovery link for",become_founder:"became a founder",begin_season:"began the season",top_up:"topped everybody up, and began the season",invite:"made an invitation",revoke_invitation:"revoked an invitation",require_invitations:"admitted only invited people",admit_everybody:"let everybody join"},j=class{constructor(){this.isBusy=!1;this.note="";this.key=ee()}async send(r,e){if(this.isBusy)return;this.#e("",!0);let t;try{t=await te(`/v1/moderation/questions${r}`,e,this.key)}catch(s){return void this.#t(s)}for(;t.state==="waiting"&&!t.summary;)this.#e("Saved. It happens as soon as the exchange is ready. You need not send it again.",!0),await new Promise(s=>setTimeout(s,ht)),t=await x(`/v1/moderation/requests/${t.id}`).catch(()=>t);return this.key=ee(),this.#e(t.state==="failed"?k(t.reason):""),t.state==="failed"?void 0:t}#t(r){let{status:e,code:t}=r instanceof Te?r:{status:"unknown",code:""};mt.includes(t)&&(this.key=ee()),t==="idempotency_key_reused"?this.#e("Your first try has arrived. Check it before you send this."):e==="unknown"?this.#e("No answer came. Tap again: it will not happen twice."):this.#e(k(I(r)))}#e(r,e=!1){Object.assign(this,{note:r,isBusy:e}),Ee()}},k=n=>n.replace(/^./,r=>r.toUpperCase()).replace(/\.?$/,"."),He=async n=>(await x(`/v1/moderation/requests?event=${n}`)).data;function ft({member:n,title:r,subject:e}){return r?`"${r}"`:n??e.replace(/^event (\d+).*/,"question $1")}var $e=n=>n.summary||`${pt[n.action]??n.action.replaceAll("_"," ")} ${ft(n)}`.trim();function ae(n,r=""){let e=k($e(n)).slice(0,-1),t=/^event (\d+)/.exec(n.subject)?.[1],s={done:"",waiting:`Waiting: ${n.reason||"it has not run yet"}.`,failed:`Failed: ${n.reason}.`};return a`<li>
    ${t?a`<a href="/events/${t}">${e}</a>`:e} ${n.changes.map(o=>Pe(o))}
    <small><bdi>${n.asked_by}</bdi> · ${se(n.asked_at)}</small>
    ${s[n.state]&&a`<small><b>${s[n.state]}</b></small>`} ${r}
  </li>`}var bt={"10 min":10,"1 hour":60,"1 day":1440,"1 week":10080},ke={"5 minutes":300,"1 hour":3600,"1 day":86400},gt=320,We=20,Be=1e7,Ve=n=>new Date(n-new Date(n).getTimezoneOffset()*6e4).toISOString().slice(0,16);async function vt(n){let r=await createImageBitmap(n).catch(()=>{throw new Error("This browser cannot read that file. Choose a JPEG or PNG picture.")}),[e,t]=[Math.min(r.width,r.height),gt],s=Object.assign(document.createElement("canvas"),{width:t,height:t}),o=Object.assign(s.getContext("2d"),{fillStyle:"white",imageSmoothingQuality:"high"});return o.fillRect(0,0,t,t),o.drawImage(r,(r.width-e)/2,(r.height-e)/2,e,e,0,0,t,t),s.toDataURL("image/jpeg",.9).split(",")[1]}var wt=a`<small>Everybody sees what you changed, and which shares you hold.</small>
  <label class="hide-earlier"
    ><input type="checkbox" name="hide" />Hide what it said before, if that was abusive</label
  >`,y,q,C,p,oe,N,le,Fe,Ke,Ge,ze,Xe,ce,de,Je,w=class extends T{constructor(){super(...arguments);u(this,p);this.edits=!1;this.kind="single";this.picture="";this.pictureNote="";this.isUploading=!1;u(this,y,new j);u(this,q,{title:"",description:"",category:"",picture:"",ends:""});u(this,C,[]);u(this,N,()=>be(i(this,p,oe),{...Object.fromEntries(new FormData(this.querySelector("form"))),picture:this.picture,key:i(this,y).key}));u(this,le,{capture:!0,handleEvent:({target:e})=>e.closest("details")?.setAttribute("open","")});u(this,ce,async({target:e})=>{let t=e;if(t.files?.[0]){[this.isUploading,this.pictureNote]=[!0,"Sending the picture\u2026"];try{let s=await vt(t.files[0]);this.picture=(await te("/v1/moderation/pictures",{content:s})).picture,this.pictureNote="",i(this,N).call(this)}catch(s){this.pictureNote=k(I(s))}this.isUploading=!1,t.value=""}});u(this,de,async e=>{e.preventDefault();let t=Object.fromEntries(new FormData(e.currentTarget)),s=this.edits?"":yt(t);if(s)return i(this,y).note=s,this.requestUpdate();let{title:o,description:c,category:m,ends:v=i(this,q).ends}=t,f=Object.entries({title:o,description:c,category:m,picture:this.picture}),A=this.edits?i(this,q):{},ct={...Object.fromEntries(f.filter(([dt,ut])=>ut!==A[dt])),...v!==A.ends&&{closes_at:v?new Date(v).getTime():0},...this.edits?{...d(this,p,Je).call(this,t),hide_earlier:"hide"in t}:$t(t)};i(this,N).call(this);let fe=await i(this,y).send(this.edits?`/${this.about.id}/edit`:"",ct);fe?be(i(this,p,oe)):i(this,N).call(this),fe&&this.isConnected&&this.dispatchEvent(new CustomEvent("sent",{detail:fe}))})}willUpdate(){let{about:e,edits:t}=this;if(this.hasUpdated||!e)return;let{name:s,description:o,category:c,markets:m,closes_at:v}=e,f=t?s:P(e);this.picture=e.picture?.split("/").pop()??"",_(this,q,{title:f,description:o,category:c,picture:this.picture,ends:t&&v?Ve(v):""}),(m.length>1||t&&m[0]?.name!==s)&&_(this,C,m.map(A=>({market:A.id,title:A.name}))),m.length>1&&(this.kind="several")}firstUpdated(){let{kind:e,picture:t,key:s,...o}=_e(i(this,p,oe))??{};(e==="single"||e==="several")&&(this.kind=e),this.picture=t??this.picture,i(this,y).key=s??i(this,y).key;for(let c of this.querySelectorAll("[name]:not([type=radio], [type=checkbox])"))c.value=o[c.name]??c.value}render(){let{title:e,description:t,category:s}=i(this,q);return a`<form
      class="fields"
      @submit=${i(this,de)}
      @input=${i(this,N)}
      @click=${i(this,N)}
      @invalid=${i(this,le)}
    >
      <label
        >Question<input name="title" dir="auto" required maxlength="300" autocomplete="off" .value=${e}
      /></label>
      ${this.edits?d(this,p,Fe).call(this):d(this,p,Ke).call(this)}
      ${this.edits&&this.about.markets.every(F)?"":d(this,p,Ge).call(this)}
      <label
        >Details (optional)<textarea
          name="description"
          dir="auto"
          rows="2"
          maxlength="20000"
          .value=${t}
        ></textarea>
      </label>
      ${d(this,p,ze).call(this)}
      <details>
        <summary>More options</summary>
        <div class="fields">
          <label>Category<input name="category" maxlength="100" .value=${s} /></label>
          ${this.edits?"":d(this,p,Xe).call(this)}
        </div>
      </details>
      ${this.edits?wt:""}
      <p role="status">${i(this,y).note}</p>
      <button class="main" ?disabled=${i(this,y).isBusy||this.isUploading}>${this.edits?"Save":"Ask"}</button>
    </form>`}};y=new WeakMap,q=new WeakMap,C=new WeakMap,p=new WeakSet,oe=function(){return`question ${JSON.stringify([this.edits,this.about?.id,i(this,q),i(this,C)])}`},N=new WeakMap,le=new WeakMap,Fe=function(){return i(this,C).map(({market:e,title:t},s)=>a`<label
          >Answer ${s+1}<input name="answer-${e}" dir="auto" required maxlength="300" .value=${t}
        /></label>`)},Ke=function(){let[e,t]=[i(this,C).map(({title:o})=>o).join(`
`),this.kind==="single"];return a`${H("kind","Kind",{single:"Yes or no",several:"Several answers"},this.kind,o=>this.kind=o)}
      <label ?hidden=${t}
        >Answers, one in each line<textarea
          name="answers"
          dir="auto"
          rows="4"
          required
          ?disabled=${t}
          .value=${e}
        ></textarea>
      </label>`},Ge=function(){let e=t=>{this.querySelector('[name="ends"]').value=Ve(Se()+t*6e4)};return a`<div>
      <label
        >Betting ends (optional)<input
          name="ends"
          type="datetime-local"
          max="2100-01-01T00:00"
          .value=${i(this,q).ends}
      /></label>
      <p class="tools">
        ${Object.entries(bt).map(([t,s])=>a`<button type="button" @click=${()=>e(s)}>${t}</button>`)}
      </p>
    </div>`},ze=function(){let e=a`<p class="tools">
      <img class="picture" src="/v1/pictures/${this.picture}" alt="Chosen" />
      <button type="button" @click=${()=>this.picture=""}>Remove</button>
    </p>`;return a`<div>
      <label>Picture (optional)<input type="file" accept="image/*" @change=${i(this,ce)} /></label>
      ${this.picture&&e}
      <p role="status">${this.pictureNote}</p>
    </div>`},Xe=function(){let e=this.kind==="single",t=this.about?.markets[0]?.challenge_seconds,s=Object.values(ke).find(o=>o===t)??ke["5 minutes"];return a`<label ?hidden=${!e}
        >Starting chance of YES, in percent<input
          name="chance"
          inputmode="numeric"
          required
          value="50"
          ?disabled=${!e}
      /></label>
      <label
        >Liquidity in ${Ce}: with more, bets move the price less<input
          name="liquidity"
          inputmode="numeric"
          required
          value="2000"
      /></label>
      <label
        >Time to correct a result<select name="window">
          ${Object.entries(ke).map(([o,c])=>a`<option value=${c} ?selected=${c===s}>${o}</option>`)}
        </select></label
      >`},ce=new WeakMap,de=new WeakMap,Je=function(e){return{answers:i(this,C).filter(({market:s,title:o})=>e[`answer-${s}`]!==o).map(({market:s})=>({market:s,title:e[`answer-${s}`]}))}},h([E({attribute:!1})],w.prototype,"about",2),h([E({type:Boolean})],w.prototype,"edits",2),h([g()],w.prototype,"kind",2),h([g()],w.prototype,"picture",2),h([g()],w.prototype,"pictureNote",2),h([g()],w.prototype,"isUploading",2),w=h([S("question-form")],w);var Ze=(n="")=>n.split(`
`).map(r=>r.trim()).filter(Boolean);function Ye(n,r,e){let t=ie(n)??NaN;return Number.isInteger(t)&&t>=r&&t<=e}function yt({answers:n,chance:r,liquidity:e=""}){let t=Ze(n).length;return t>We?`A question can have up to ${We} answers, and this one has ${t}.`:r&&!Ye(r,2,98)?"Under More options, give a starting chance in whole percent, from 2 to 98.":Ye(e,10,Be)?"":`Under More options, give the liquidity as a whole number, from 10 to ${Ne(Be)}.`}var $t=({answers:n,chance:r,liquidity:e="",window:t})=>({answers:Ze(n),...r&&{chance:ie(r)},liquidity:ie(e),challenge_seconds:Number(t)});var Qe={resolve:"Resolve",correct:"Correct",close:"Close betting",edit:"Edit",cancel:"Cancel and refund"},kt=1200,qt=[["day",86400],["hour",3600],["minute",60],["second",1]];function Rt(n){let[r,e]=qt.find(([,t])=>n%t===0);return new Intl.RelativeTimeFormat("en").format(n/e,r)}var O,D,G,$,l,W,ue,et,B,tt,it,st,nt,rt,he,V,K,R=class extends T{constructor(){super(...arguments);u(this,l);this.winner="";this.seenAt=0;u(this,O,new j);u(this,D,"");u(this,G);u(this,$,new U(()=>He(this.about.id)));u(this,he,async e=>{e.preventDefault();let t=new FormData(e.currentTarget).get("evidence"),s={market:this.market.id,seen_at:this.seenAt,...this.winner&&{winner:Number(this.winner),evidence:t}},o=i(this,O);await o.send(`/${this.about.id}/${this.action}`,s)&&o===i(this,O)?i(this,V).call(this):d(this,l,K).call(this)});u(this,V,()=>{this.querySelector("dialog")?.close(),d(this,l,K).call(this),setTimeout(()=>this.isConnected&&d(this,l,K).call(this),kt)})}connectedCallback(){super.connectedCallback();let e=()=>i(this,$).value?.some(({state:t})=>t==="waiting");_(this,G,setInterval(()=>e()?d(this,l,K).call(this):document.hidden||i(this,$).start(),ne))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,G))}willUpdate(){let e=`event ${this.about.id}${i(this,l,W)?` market ${this.market.id}`:""}`;e!==i(this,D)&&(_(this,D,e),this.action=i(this,$).value=void 0,i(this,$).start())}render(){let[e,t]=[i(this,l,B),i(this,l,ue).filter(({subject:f})=>f===i(this,D))],s=e.filter(({result:f})=>f===null),o=t.filter(({action:f})=>f==="cancel").map(({state:f})=>f),c=o.includes("waiting")||o.includes("done")&&!s.length,m=(f,A=!0)=>A&&(!c||f==="edit")?a`<button ?disabled=${!i(this,$).value} @click=${()=>d(this,l,tt).call(this,f)}>
            ${Qe[f]}
          </button>`:"",v=`/moderate/new?like=${this.about.id}${i(this,l,W)?`&market=${this.market.id}`:""}`;return a`<section class="panel" aria-label="For moderators">
      ${i(this,l,W)?a`<b>${this.market.name}</b>`:""}
      <p class="tools">
        ${m(s.some(({proposal:f})=>f)?"correct":"resolve",s.length>0)}
        ${m("close",!e.every(F))} ${m("edit")}
        <button @click=${()=>re(v)}>Ask again</button>
        ${m("cancel")}
      </p>
      ${this.about.lines.length?a`<small>These buttons leave the match’s lines as they are. Choose a line to act on it.</small>`:""}
      ${t[0]?a`<ul class="record">
              ${ae(t[0])}
            </ul>`:""}
      ${this.action?d(this,l,it).call(this,this.action):""}
    </section>`}};O=new WeakMap,D=new WeakMap,G=new WeakMap,$=new WeakMap,l=new WeakSet,W=function(){return this.about.kind==="independent"&&this.about.markets.length>1},ue=function(){return(i(this,$).value??[]).filter(({subject:e})=>e===i(this,D)||e.endsWith(" texts"))},et=function(){return i(this,l,ue).find(e=>e.asked_at>this.seenAt&&e.state!=="failed"&&!e.is_own)},B=function(){return i(this,l,W)?[this.market]:this.about.markets.map(e=>ge.fresh(e))},tt=async function(e){[this.action,this.winner,Re(this,O)._]=[e,"",new j],this.seenAt=i(this,l,ue)[0]?.asked_at??0,await this.updateComplete,this.querySelector("dialog")?.showModal()},it=function(e){let t=i(this,l,et);return a`<dialog class="panel" aria-labelledby="tools-title" @close=${()=>this.action=void 0}>
      <div class="bar">
        <h2 id="tools-title">${Qe[e]}</h2>
        <button class="close" aria-label="Back" @click=${()=>this.querySelector("dialog")?.close()}>✕</button>
      </div>
      ${t?a`<p class="warning" role="alert"><b>Meanwhile,</b> <bdi>${t.asked_by}</bdi> ${$e(t)}.</p>`:""}
      ${e==="edit"?a`<question-form edits .about=${this.about} @sent=${i(this,V)}></question-form>`:t?a`<button class="main" @click=${i(this,V)}>Look at the question again</button>`:d(this,l,st).call(this,e)}
    </dialog>`},st=function(e){let t=e==="resolve"||e==="correct",s=this.about.kind==="independent"?{[` ${this.market.id}`]:"Yes"," 0":"No"}:Object.fromEntries(i(this,l,B).map(({id:c,name:m})=>[` ${c}`,m])),o=a`<div class="winners">
        ${H("winner","Result",s,this.winner,c=>this.winner=c)}
      </div>
      <label>How do you know? (optional)<input name="evidence" dir="auto" autocomplete="off" /></label>`;return a`<form class="fields" @submit=${i(this,he)}>
      <b dir="auto">${i(this,l,W)?this.market.name:P(this.about)}</b>
      ${t?o:""}
      <p>${d(this,l,nt).call(this,e)}</p>
      ${e==="close"?"":d(this,l,rt).call(this)}
      <p role="status">${i(this,O).note}</p>
      <button class="main read-first" ?disabled=${i(this,O).isBusy||t&&!this.winner}>Confirm</button>
    </form>`},nt=function(e){if(e==="close")return"Nobody can bet after this, and betting cannot open again.";let t=Math.max(...i(this,l,B).map(c=>c.result===null&&c.challenge_seconds||0)),s=t?Rt(t):"at once";return e==="cancel"?`Losses are returned and gains are taken back ${s}. You cannot undo this.`:`${i(this,l,B).every(F)?"":"Betting ends now. "}Winners are paid ${s}. ${t?"Until then, you can correct the result.":""}`},rt=function(){let e=i(this,l,B).flatMap(({id:t,name:s},o,c)=>ge.positions.filter(({market:m})=>m===t).flatMap(m=>Object.entries({YES:Number(m.yes),NO:Number(m.no)})).filter(([,m])=>m).map(([m,v])=>`${Oe(v)} ${m}${c.length>1?` of ${s}`:""}`));return e.length?a`<p><b>You hold ${e.join(" and ")}.</b> Everybody will see that in the question’s history.</p>`:""},he=new WeakMap,V=new WeakMap,K=function(){i(this,$).start(),this.dispatchEvent(new Event("changed"))},h([E({attribute:!1})],R.prototype,"about",2),h([E({attribute:!1})],R.prototype,"market",2),h([g()],R.prototype,"action",2),h([g()],R.prototype,"winner",2),h([g()],R.prototype,"seenAt",2),R=h([S("question-tools")],R);var at="/v1/moderation/webhook",_t={"":"All","give,take_back":"Gifts","resolve,correct,cancel,suspend":"Results",edit:"Edits"},St=20;async function Et(){let{data:n}=await x("/v1/events?state=closed&periods=current&sort=closing&limit=100");return n.filter(({series:r,markets:e,lines:t})=>!r&&[...e,...t].some(({state:s,stage:o})=>o==="disputed"||s==="closed"&&o==="paused"))}var me=class extends T{render(){return Ae()[1]==="new"?je(location.search,a`<new-question .like=${Number(ve("like"))}></new-question>`):a`<moderator-overview></moderator-overview>`}};me=h([S("moderator-page")],me);var J,z=class extends T{constructor(){super(...arguments);this.like=0;u(this,J,new U(async()=>{let e=await x(`/v1/events/${this.like}`),t=e.markets.find(({id:s})=>s===Number(ve("market")));return t?{...e,name:t.name,markets:[t]}:e}))}firstUpdated(){this.like&&i(this,J).start()}render(){we("New question");let e=({detail:s})=>{re(`/events/${s.subject.split(" ")[1]}`,!0),scrollTo(0,0)},t=s=>a`<question-form .about=${s} @sent=${e}></question-form>`;return a`<h1>New question</h1>
      ${this.like?i(this,J).show(t):t()}`}};J=new WeakMap,h([E({attribute:!1})],z.prototype,"like",2),z=h([S("new-question")],z);var Z,M,Y,Q,b,X,ot,lt,pe,qe,L=class extends T{constructor(){super(...arguments);u(this,b);this.note="";this.filter="";u(this,Z,new U(Et));u(this,M,new Me(e=>(e.set("limit",String(St)),this.filter&&e.set("action",this.filter),x(`/v1/moderation/requests?${e}`))));u(this,Y,new U(()=>x(at)));u(this,Q);u(this,pe,async()=>{await De({title:"Disconnect the webhook?",effect:"Its address is deleted here, and the channel gets no more news.",action:"Confirm"})&&await d(this,b,qe).call(this,"")})}connectedCallback(){super.connectedCallback(),d(this,b,X).call(this),_(this,Q,setInterval(()=>document.hidden||d(this,b,X).call(this),ne))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,Q))}render(){return we("Moderate"),a`<h1>Moderate</h1>
      <p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/members">Members</a>
      </p>
      <h2>Awaiting a result</h2>
      ${i(this,Z).show(Tt,1)}
      <div class="bar">
        <h2>Who did what</h2>
        ${H("filter","Which actions",_t,this.filter,e=>{this.filter=e,i(this,M).load([])})}
      </div>
      ${i(this,M).isEmpty?a`<p class="soft">Nothing yet.</p>`:i(this,M).show(e=>ae(e,d(this,b,ot).call(this,e)))}
      ${i(this,Y).value?d(this,b,lt).call(this,i(this,Y).value):""}`}};Z=new WeakMap,M=new WeakMap,Y=new WeakMap,Q=new WeakMap,b=new WeakSet,X=function(){i(this,M).load(),i(this,Z).start(),Ue()==="founder"&&i(this,Y).start()},ot=function({id:e,can_take_back:t}){if(!t)return"";let s=()=>this.gift={id:e,note:"The member\u2019s orders are cancelled if the free cash is not enough."};if(this.gift?.id!==e)return a`<p class="tools"><button @click=${s}>Take back</button></p>`;let o=async()=>{this.gift=await Le(`/v1/moderation/requests/${e}/take-back`,{},"").then(()=>{},c=>({id:e,note:k(I(c))})),d(this,b,X).call(this)};return a`<p role="status">${this.gift.note}</p>
      <p class="tools">
        <button class="main" @click=${o}>Confirm</button
        ><button @click=${()=>this.gift=void 0}>Keep the gift</button>
      </p>`},lt=function({host:e,trouble:t}){return a`<form class="panel fields" @submit=${async o=>{o.preventDefault();let c=o.currentTarget;await d(this,b,qe).call(this,String(new FormData(c).get("url"))),this.note||c.reset()}}>
      <h2>Discord or Slack</h2>
      <p>
        ${e?`New questions and results go to ${e}.`:"Make a webhook for a channel there, and paste its address. New questions and results then appear in it."}
      </p>
      <label>Address of the webhook<input name="url" type="url" required autocomplete="off" /></label>
      <p role="status">${this.note||t&&k(t)}</p>
      <p class="tools">
        <button>Connect</button>
        ${e&&a`<button type="button" @click=${i(this,pe)}>Disconnect</button>`}
      </p>
    </form>`},pe=new WeakMap,qe=async function(e){this.note=await xe(at,{url:e}).then(()=>"",t=>k(I(t))),d(this,b,X).call(this)},h([g()],L.prototype,"note",2),h([g()],L.prototype,"filter",2),h([g()],L.prototype,"gift",2),L=h([S("moderator-overview")],L);function Tt(n){return n.length?a`<ul class="record awaiting">
    ${n.map(r=>a`<li>
          <a href=${Ie(r.slug)}>${P(r)}</a>
          <small>Betting ended ${r.closes_at?se(r.closes_at):""}</small>
        </li>`)}
  </ul>`:a`<p class="soft">None. To resolve, edit or cancel an open question, go to its page.</p>`}export{L as ModeratorOverview,me as ModeratorPage,z as NewQuestion};
