/** The accounts in a funder's statement, issued statements and their differences. The statement module adds results and lays them out. */
@NamedInterface("statement")
@NullMarked
package org.hito.finance.statement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
