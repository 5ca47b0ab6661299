/** The auditor's search across the audit log, and samples of decisions for review. This package only reads. */
@NullMarked
package org.hito.assurance.search;

import org.jspecify.annotations.NullMarked;
