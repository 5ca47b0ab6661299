/** The page that corrects a record. */
@NullMarked
package org.hito.workflow.correction.web;

import org.jspecify.annotations.NullMarked;
