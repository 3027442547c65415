/** Tests of the client and the starter through their public API, against the real services. */
@NullMarked
package dev.inorder.libraries;

import org.jspecify.annotations.NullMarked;
