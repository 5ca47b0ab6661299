/** The accounts in a funder's statement. The statement module adds results and lays them out. */
@NamedInterface("statement")
@NullMarked
package org.hito.finance.statement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
