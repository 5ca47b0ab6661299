/** The pages and REST endpoints for dossiers, their corrections, the cluster map and the PDF. */
@NullMarked
package org.hito.creation.dossier.web;

import org.jspecify.annotations.NullMarked;
