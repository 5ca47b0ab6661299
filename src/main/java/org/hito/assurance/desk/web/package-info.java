/** The auditor's search and samples as pages, files and data. */
@NullMarked
package org.hito.assurance.desk.web;

import org.jspecify.annotations.NullMarked;
