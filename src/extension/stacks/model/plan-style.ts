/** The plan page's CSS, in the colours of the editor's light, dark or high-contrast theme. */
export const planStyle = `
body { padding: 0 20px 40px; color: var(--vscode-foreground); background: var(--vscode-editor-background); font-family: var(--vscode-font-family); font-size: var(--vscode-font-size); }
main { max-width: 1100px; margin: 0 auto; }
h1 { font-size: 1.6em; font-weight: 600; margin: 20px 0 4px; }
h2 { font-size: 1.15em; font-weight: 600; margin: 28px 0 8px; }
h3 { font-size: 1em; font-weight: 600; margin: 18px 0 4px; }
h3 span { font-weight: 400; margin-left: 8px; }
p { margin: 4px 0; }
ul { margin: 0; padding-left: 20px; }
li { margin: 4px 0; overflow-wrap: anywhere; }
code, pre { font-family: var(--vscode-editor-font-family); font-size: var(--vscode-editor-font-size); }
code { background: none; color: inherit; padding: 0; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; }
.quiet { color: var(--vscode-descriptionForeground); }
.good::before { content: '✓ '; color: var(--vscode-testing-iconPassed); }
.verdict { font-size: 1.1em; margin: 14px 0; }
.bad { color: var(--vscode-errorForeground); }
.warn::before { content: '⚠ '; color: var(--vscode-editorWarning-foreground); }
.verdict.bad::before { content: '✗ '; }
.outdated h2, .outdated .bad, .outdated details, .outdated section, .outdated section .warn::before { color: var(--vscode-descriptionForeground); }
.outdated svg { filter: grayscale(1); }
.mark { white-space: nowrap; font-size: .9em; padding: 0 6px; border: 1px solid; border-radius: 8px; color: var(--vscode-errorForeground); }
.mark.warning { color: var(--vscode-editorWarning-foreground); }
.mark.doubt, .mark.accepted, .mark.note, .outdated .mark { color: var(--vscode-descriptionForeground); }
.mark.passed { color: var(--vscode-charts-green); }
.mark.current { color: var(--vscode-textLink-foreground); }
.release { padding: 12px 0; border-top: 1px solid var(--vscode-panel-border); }
.release header { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 8px; }
.release h2 { margin: 0; }
.release .mark { margin-left: 4px; font-size: .8em; font-weight: 400; }
.problem { margin: 12px 0; padding: 2px 0 2px 12px; border-left: 3px solid var(--vscode-editorWarning-foreground); overflow-wrap: anywhere; }
.problem.bad-edge { border-color: var(--vscode-errorForeground); }
.problem.quiet-edge { border-color: var(--vscode-descriptionForeground); }
.problem pre { margin: 4px 0; }
.outdated .problem { border-color: var(--vscode-descriptionForeground); color: var(--vscode-descriptionForeground); }
nav { display: flex; flex-wrap: wrap; gap: 8px; margin: 14px 0; }
.button { padding: 4px 12px; border-radius: 2px; text-decoration: none; border: 1px solid var(--vscode-button-secondaryBorder, var(--vscode-contrastBorder, transparent)); color: var(--vscode-button-secondaryForeground); background: var(--vscode-button-secondaryBackground); }
.button:hover { background: var(--vscode-button-secondaryHoverBackground); color: var(--vscode-button-secondaryForeground); }
.button.primary { color: var(--vscode-button-foreground); background: var(--vscode-button-background); }
.button.primary:hover { background: var(--vscode-button-hoverBackground); }
.button:focus-visible, summary:focus-visible { outline: 1px solid var(--vscode-focusBorder); outline-offset: 2px; }
.actions { margin-top: 8px; }
.link { margin-right: 16px; padding: 0; border: 0; color: var(--vscode-textLink-foreground); background: none; }
.link:hover { text-decoration: underline; }
.command { padding: 4px 8px; background: var(--vscode-textCodeBlock-background); }
.grid th, .grid td { padding: 4px 12px; text-align: left; vertical-align: top; border: 1px solid var(--vscode-panel-border); }
.grid .bad { color: var(--bad, var(--vscode-errorForeground)); }
.changes, .grid { border-collapse: collapse; }
.changes td { padding: 2px 14px 2px 0; vertical-align: top; }
.changes td:last-child { overflow-wrap: anywhere; }
@media (max-width: 600px) {
  .changes tr { display: flex; flex-wrap: wrap; }
  .changes td:last-child { flex-basis: 100%; padding: 0 0 4px 24px; }
}
.create td:first-child { color: var(--vscode-gitDecoration-addedResourceForeground); }
.update td:first-child { color: var(--vscode-gitDecoration-modifiedResourceForeground); }
.remove td:first-child { color: var(--vscode-gitDecoration-deletedResourceForeground); }
svg { display: block; }
section svg text { fill: var(--vscode-foreground); font-size: 11px; }
svg .slot, svg .time { fill: var(--vscode-descriptionForeground); }
svg .capacity { fill: var(--vscode-charts-blue); opacity: .35; }
svg .running { fill: var(--vscode-charts-green); opacity: .35; }
svg .waiting { fill: var(--vscode-charts-yellow); opacity: .35; }
svg .stopping { fill: var(--vscode-disabledForeground); opacity: .4; }
svg .failed { fill: var(--vscode-charts-red); opacity: .5; }
details { margin-top: 28px; }
details.connections { margin-top: 14px; }
details.lookup { margin-top: 2px; }
.lookup summary { width: fit-content; color: var(--vscode-textLink-foreground); }
.lookup[open] { padding-left: 10px; border-left: 2px solid var(--vscode-textBlockQuote-border); }
li a, p a, pre a { text-decoration: underline; }
figure { margin: 14px 0 0; max-height: 80vh; overflow: auto; }
summary { cursor: pointer; }
`;
