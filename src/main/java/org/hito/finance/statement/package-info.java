/**
 * Computes the amounts in funders' financial statements, stores the issued statements, and finds later changes to their
 * amounts. The statement module adds the results achieved and lays out the document.
 */
@NamedInterface("statement")
@NullMarked
package org.hito.finance.statement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
