// The Chromium features that the browser tests turn off.

/** Even a headless window renders the address bar's popups in advance, which costs a second of CPU time per test. */
const BROWSER_UI = ["WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup", "PreloadTopChromeWebUI"];

/**
 * Chromium reads only the last --disable-features, so this repeats Playwright's list. After upgrading Playwright,
 * compare it with the command line that DEBUG=pw:browser prints.
 */
const PLAYWRIGHT_DEFAULTS = [
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsUpgrades",
  "HttpsFirstBalancedModeAutoEnable",
  "LensOverlay",
  "MediaRouter",
  "PaintHolding",
  "ThirdPartyStoragePartitioning",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "TcpPortRandomizationWin",
  "OptimizationHints",
  "NetworkTimeServiceQuerying",
  "AimEnabled",
  "PreconnectToSearch",
  "msForceBrowserSignIn",
  "msEdgeUpdateLaunchServicesPreferredVersion",
];

export const DISABLE_FEATURES = `--disable-features=${[...PLAYWRIGHT_DEFAULTS, ...BROWSER_UI].join(",")}`;
