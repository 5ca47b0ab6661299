/**
 * The pages, REST endpoints and exports of the decision register. This package only formats; the parent package decides what
 * a user may see.
 */
@org.jspecify.annotations.NullMarked
package org.hito.council.decision.web;
