/**
 * An initiative's operating years: the aggregate, its storage and its due dates. The subpackages hold the annual plan,
 * its actions and amendments, the reports, and the copies that councils received.
 */
@NamedInterface("year")
@NullMarked
package org.hito.operation.year;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
