/** The pages, API and downloads of statements. */
@NullMarked
package org.hito.statement.web;

import org.jspecify.annotations.NullMarked;
