/** Tests of the build and of the test fixtures. */
@NullMarked
package dev.inorder.system.build;

import org.jspecify.annotations.NullMarked;
