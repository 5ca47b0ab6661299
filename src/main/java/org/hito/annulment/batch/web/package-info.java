/** The page of a confirmed import. */
@NullMarked
package org.hito.annulment.batch.web;

import org.jspecify.annotations.NullMarked;
