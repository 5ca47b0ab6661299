/** The pages and REST endpoints for a project's sheets, documents and closing report. */
@NullMarked
package org.hito.project.document.web;

import org.jspecify.annotations.NullMarked;
