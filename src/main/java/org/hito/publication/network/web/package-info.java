/** The page and REST endpoint for the network of communities. */
@NullMarked
package org.hito.publication.network.web;

import org.jspecify.annotations.NullMarked;
