/**
 * An initiative's evaluation design, written before anything is measured: what is evaluated, by which criteria, against
 * which baseline and up to which level of results.
 */
@NamedInterface("design")
@NullMarked
package org.hito.results.design;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
